package io.memberlist.cli.table;

import io.memberlist.Node;
import java.io.IOException;
import java.util.List;

/** A node or application from which the member table can be read. */
interface Source {

  /**
   * Returns the current table, including dead and departed members, in no particular order.
   *
   * @throws IOException with a one-line message that names the address and, where possible, a
   *     remedy
   */
  List<Node> read() throws IOException;
}
