package forged.internal.timing;

import forged.internal.core.Upwards;

/** Uses the layer above. */
public final class Alarm {
  final Upwards core = new Upwards();
}
