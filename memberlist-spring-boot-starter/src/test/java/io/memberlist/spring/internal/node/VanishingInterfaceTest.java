package io.memberlist.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.when;

import io.memberlist.internal.net.MachineAddress;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * An interface fails while a starting node lists the machine's addresses. This tests the core,
 * which lacks Mockito to replace the JDK's interfaces.
 */
class VanishingInterfaceTest {

  @Test
  void anInterfaceThatIsRemovedMeanwhileCountsAsDown() throws SocketException {
    var removed = named("veth1");
    when(removed.isUp()).thenThrow(new SocketException("No such device"));
    var listed = Collections.enumeration(List.of(removed, named("eth0")));

    try (var machine = mockStatic(NetworkInterface.class)) {
      machine.when(NetworkInterface::getNetworkInterfaces).thenReturn(listed);

      assertThat(MachineAddress.all())
          .extracting(MachineAddress::interfaceName, MachineAddress::up)
          .containsExactly(tuple("veth1", false), tuple("eth0", true));
    }
  }

  @Test
  void aLackOfFileDescriptorsDoesNotLeadToAnotherAddress() throws SocketException {
    var present = named("eth0");
    when(present.isUp()).thenThrow(new SocketException("Too many open files"));
    var listed = Collections.enumeration(List.of(present, named("docker0")));

    try (var machine = mockStatic(NetworkInterface.class)) {
      machine.when(NetworkInterface::getNetworkInterfaces).thenReturn(listed);
      machine.when(() -> NetworkInterface.getByName("eth0")).thenReturn(present);

      assertThatThrownBy(MachineAddress::all).hasRootCauseMessage("Too many open files");
    }
  }

  private static NetworkInterface named(String name) throws SocketException {
    var address = mock(InterfaceAddress.class);
    when(address.getAddress()).thenReturn(InetAddress.getLoopbackAddress());
    var named = mock(NetworkInterface.class);
    when(named.getName()).thenReturn(name);
    when(named.isUp()).thenReturn(true);
    when(named.getInterfaceAddresses()).thenReturn(List.of(address));
    return named;
  }
}
