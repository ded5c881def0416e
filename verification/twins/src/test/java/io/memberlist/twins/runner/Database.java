package io.memberlist.twins.runner;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The rows that all instances of a program share. It counts their loads. */
public final class Database {

  private final Map<String, String> rows = new ConcurrentHashMap<>();
  private final AtomicInteger loads = new AtomicInteger();

  /** Loads a row, which is "0" until it is written. */
  public String get(String key) {
    loads.incrementAndGet();
    return rows.getOrDefault(key, "0");
  }

  public void put(String key, Object value) {
    rows.put(key, value.toString());
  }

  int loads() {
    return loads.get();
  }
}
