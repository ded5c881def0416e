package io.memberlist.simulator.node;

import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.RateLimitedLog;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Forwards a node's log lines to the observers of the run. */
record SimLog(SimNode node, World world, String area) implements RateLimitedLog.Sink {

  @Override
  public boolean isEnabled(Level level) {
    return true;
  }

  @Override
  public boolean isRateLimited() {
    return false;
  }

  /** Counts a line with a cause as a delegate's failure, because no other line has one. */
  @Override
  public void write(
      Level level, String line, @Nullable Throwable cause, Map<String, String> facts) {
    if (cause != null) {
      node.countDelegateFailure();
    }
    world.log(node, new LogEvent(level, area, line, line, facts));
  }
}
