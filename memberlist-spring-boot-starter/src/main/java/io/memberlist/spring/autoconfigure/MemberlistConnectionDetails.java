package io.memberlist.spring.autoconfigure;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;

/**
 * Details required to connect to a cluster. A bean of this type overrides the seeds in the
 * properties, and also the label and keys if it provides them.
 */
public interface MemberlistConnectionDetails extends ConnectionDetails {

  /** Returns the members to join, {@code [name/]host[:port]}. */
  List<String> getSeeds();

  /** Returns the cluster label; null to use the properties, or empty for no label. */
  default @Nullable String getLabel() {
    return null;
  }

  /** Returns the keys in base64, primary first, or an empty list to use the properties. */
  default List<String> getKeys() {
    return List.of();
  }
}
