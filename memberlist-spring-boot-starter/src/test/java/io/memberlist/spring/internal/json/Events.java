package io.memberlist.spring.internal.json;

import static org.mockito.Mockito.mock;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Gap;
import io.memberlist.cluster.OwnershipChange;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.event.EventOrigin;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

/** Finds the starter's public types of events, and creates a sample of any of them. */
final class Events {

  static final List<Class<?>> TYPES = find();

  /** An error with a field that leads to the key. */
  private static final class Broken extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Memberlist node;

    Broken(Memberlist node) {
      super("socket closed");
      this.node = node;
    }

    public Memberlist getNode() {
      return node;
    }
  }

  private Events() {}

  private static List<Class<?>> find() {
    var scanner = new ClassPathScanningCandidateComponentProvider(false);
    scanner.addIncludeFilter(new AssignableTypeFilter(ApplicationEvent.class));
    scanner.addIncludeFilter(new AssignableTypeFilter(ReceivedClusterEvent.class));
    var starter = EventOrigin.class.getProtectionDomain().getCodeSource();
    return scanner.findCandidateComponents("io.memberlist").stream()
        .<Class<?>>map(found -> ClassUtils.resolveClassName(found.getBeanClassName(), null))
        .filter(type -> Modifier.isPublic(type.getModifiers()))
        .filter(type -> starter.equals(type.getProtectionDomain().getCodeSource()))
        .sorted(Comparator.comparing(Class::getName))
        .toList();
  }

  static Object sample(Class<?> type, Memberlist memberlist, Node node) {
    var values =
        List.of(
            new EventOrigin(memberlist, 7, Instant.EPOCH),
            node,
            new OwnershipChange(List.of(node), Map.of("mail", Set.of(5)), Map.of()),
            new InetSocketAddress(node.address().getAddress(), 7946),
            new Broken(memberlist),
            Map.of("seed-1", "refused"),
            List.of("b"),
            Gap.Cause.RESTARTED,
            Duration.ofSeconds(2),
            Instant.EPOCH,
            new byte[] {1},
            "text",
            3,
            true);
    var constructor = type.getDeclaredConstructors()[0];
    return BeanUtils.instantiateClass(
        constructor,
        Stream.of(constructor.getParameters())
            .map(parameter -> argument(parameter, values, memberlist, node))
            .toArray());
  }

  private static Object argument(
      Parameter parameter, List<?> values, Memberlist memberlist, Node node) {
    var type = parameter.getType();
    if (parameter.getName().equals("source")) {
      return type == Object.class ? memberlist : mock(type);
    }
    return type == Object.class
        ? node
        : values.stream()
            .filter(value -> ClassUtils.isAssignableValue(type, value))
            .findFirst()
            .orElseThrow(() -> new AssertionError("add a sample for " + parameter));
  }
}
