package io.memberlist.spring.internal.lifecycle;

import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Warns once if the application changes a tag and does not call {@code updateNode}. */
public final class UnannouncedTags {

  private static final Duration DELAY = Duration.ofSeconds(30);

  private final Memberlist node;
  private @Nullable Channel timers;
  private Channel.@Nullable Timer timer;
  private List<String> names = List.of();
  private boolean done;

  public UnannouncedTags(Memberlist node) {
    this.node = node;
  }

  /** Takes the names of all tags that differ from the last announcement. */
  public synchronized void update(List<String> changed) {
    names = changed;
    if (names.isEmpty() && timer != null) {
      timer.cancel();
      timer = null;
    } else if (timer == null && mayWarn()) {
      try {
        timers = timers != null ? timers : node.channel("memberlist.tags", ChannelHandler.NONE);
        timer = timers.schedule(DELAY, this::warn);
      } catch (IllegalStateException | UnsupportedOperationException e) {
        done = true; // A decorated node may offer no channels.
      }
    }
  }

  private boolean mayWarn() {
    return !done && !names.isEmpty() && node.status() == Memberlist.Status.RUNNING;
  }

  private synchronized void warn() {
    if (mayWarn()) {
      done = true;
      LoggerFactory.getLogger("io.memberlist.spring.discovery")
          .warn(
              "Changes to the tags {} have not been announced for {} s, so no member sees them."
                  + " Call Memberlist.updateNode after NodeTags.put or remove",
              names,
              DELAY.toSeconds());
    }
  }
}
