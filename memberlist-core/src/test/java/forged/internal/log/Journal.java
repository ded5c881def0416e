package forged.internal.log;

import forged.internal.core.Upwards;

/** Uses the layer above. */
public final class Journal {
  final Upwards core = new Upwards();
}
