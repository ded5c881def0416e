package io.memberlist.internal.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an application sees that does not bring dnsjava. */
class WithoutDnsjavaTest {

  private final DnsjavaMissing loader = new DnsjavaMissing();

  @Test
  void theConfiguredNameServerIsAskedWithTheJdksClient(@TempDir Path directory) throws Exception {
    try (var server = new StubNameServer(StubNameServer.zone("seed.example. A 10.0.0.1"))) {
      var file = Files.writeString(directory.resolve("resolv.conf"), server.line());
      var type = loader.loadClass(SystemResolver.class.getName());
      var resolver = type.getConstructor(String.class).newInstance(file.toString());

      var found = type.getMethod("addresses", String.class).invoke(resolver, "seed.example");

      assertThat(found).isEqualTo(List.of(InetAddress.getByName("10.0.0.1")));
      assertThat(server.queries).startsWith("udp A seed.example.");
    }
    assertThat(loader.missed).containsOnly("org.xbill.DNS.Message");
    assertThat(loader.loaded).doesNotContain(DnsjavaClient.class.getName());
  }

  /** Loads the library anew, as if dnsjava were not there. */
  private static final class DnsjavaMissing extends ClassLoader {

    final List<String> missed = new ArrayList<>();
    final List<String> loaded = new ArrayList<>();

    DnsjavaMissing() {
      super(DnsjavaMissing.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (name.startsWith("org.xbill.")) {
        missed.add(name);
        throw new ClassNotFoundException(name);
      }
      if (!name.startsWith("io.memberlist.")) {
        return super.loadClass(name, resolve);
      }
      var known = findLoadedClass(name);
      return known == null ? define(name) : known;
    }

    private Class<?> define(String name) throws ClassNotFoundException {
      loaded.add(name);
      try (var in = getResourceAsStream(name.replace('.', '/') + ".class")) {
        var bytes = in.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }
}
