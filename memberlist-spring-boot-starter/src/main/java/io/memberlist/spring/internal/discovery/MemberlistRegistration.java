package io.memberlist.spring.internal.discovery;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.memberlist.Memberlist;
import io.memberlist.spring.internal.instances.ServiceTags;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import io.memberlist.spring.internal.node.tags.ServiceAnnouncement;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.serviceregistry.Registration;

/** The local application's service instance, as described by its current tags. */
public final class MemberlistRegistration implements Registration, AopInfrastructureBean {

  @JsonIgnore private final Memberlist memberlist; // JSON would expose the encryption key
  @JsonIgnore private final AnnouncedTags tags;

  /**
   * Creates a registration for the local instance.
   *
   * @param memberlist the node
   * @param tags the tags that the node announces
   */
  MemberlistRegistration(Memberlist memberlist, AnnouncedTags tags) {
    this.memberlist = memberlist;
    this.tags = tags;
  }

  private Optional<MemberlistServiceInstance> instance() {
    return memberlist
        .node(memberlist.config().name())
        .flatMap(node -> MemberlistServiceInstance.of(node, tags.all()));
  }

  private String tag(String name, String defaultValue) {
    return tags.all().getOrDefault(name, defaultValue);
  }

  @Override
  public String getInstanceId() {
    return memberlist.config().name();
  }

  @Override
  public String getServiceId() {
    return tag(ServiceTags.APP, "application");
  }

  @Override
  public String getHost() {
    return instance()
        .map(ServiceInstance::getHost)
        .orElseGet(() -> tag(ServiceTags.HOST, memberlist.config().bindAddr()));
  }

  /** Returns the port, or 0 if the node has not started or announces no port. */
  @Override
  public int getPort() {
    return instance().map(ServiceInstance::getPort).orElse(0);
  }

  @Override
  public boolean isSecure() {
    return tag(ServiceTags.SECURE, "").equals("1");
  }

  @Override
  public URI getUri() {
    return instance()
        .map(ServiceInstance::getUri)
        .orElseGet(() -> URI.create((isSecure() ? "https://" : "http://") + getHost()));
  }

  /**
   * Returns a live view of the {@linkplain MemberlistServiceInstance#getMetadata metadata}. A
   * change to it is announced at once, or when the node starts. An entry for which the tags have no
   * room is left out, with a warning.
   */
  @Override
  public Map<String, String> getMetadata() {
    return new RegistrationMetadata(tags, () -> ServiceAnnouncement.broadcast(memberlist));
  }
}
