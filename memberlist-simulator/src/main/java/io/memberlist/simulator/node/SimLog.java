package io.memberlist.simulator.node;

import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.RateLimitedLog;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a node would log; goes to whoever observes the run. */
record SimLog(SimNode node, World world, String area) implements RateLimitedLog.Sink {

  @Override
  public boolean isEnabled(Level level) {
    return true;
  }

  @Override
  public boolean isRateLimited() {
    return false;
  }

  /** Only what a delegate has thrown has a cause. */
  @Override
  public void write(
      Level level, String line, @Nullable Throwable cause, Map<String, String> facts) {
    if (cause != null) {
      node.countDelegateFailure();
    }
    world.log(node, new LogEvent(level, area, line, line, facts));
  }
}
