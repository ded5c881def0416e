package io.memberlist;

/** The sets of defaults, in the order in which {@link Setting} lists a setting's values. */
enum Preset {
  LAN,
  WAN,
  LOCAL
}
