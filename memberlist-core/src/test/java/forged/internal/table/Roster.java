package forged.internal.table;

import forged.internal.core.Upwards;

/** Uses the layer above. */
public final class Roster {
  final Upwards core = new Upwards();
}
