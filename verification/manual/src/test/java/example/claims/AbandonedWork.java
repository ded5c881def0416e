package example.claims;

import io.memberlist.Memberlist;
import io.memberlist.spring.cluster.RunOnCoordinator;
import java.util.HashSet;
import java.util.Set;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The clean-up that {@code docs/reference/spring-boot.md} shows. */
@Component
class AbandonedWork {

  /** A table in your database, in which members claim work under their names. */
  interface Claims {
    Set<String> holders();

    void release(String member);
  }

  @Autowired Claims claims;
  @Autowired Memberlist memberlist;

  @Scheduled(cron = "0 * * * * *")
  @RunOnCoordinator
  public void release() {
    var gone = new HashSet<>(claims.holders());
    memberlist.members().forEach(member -> gone.remove(member.name()));
    gone.forEach(claims::release);
  }
}
