package io.memberlist.spring.internal.node.delegates;

import io.memberlist.metrics.Metric;
import io.memberlist.metrics.MetricsListener;
import java.util.List;
import java.util.function.Supplier;

/** Passes each measurement to all beans, in order. */
record CompositeMetricsListener(Supplier<List<DelegateBean<MetricsListener>>> beans)
    implements MetricsListener {

  @Override
  public void timer(Metric metric, long nanos) {
    for (var bean : beans.get()) {
      bean.run("timer", target -> target.timer(metric, nanos));
    }
  }

  @Override
  public void sample(Metric metric, long value) {
    for (var bean : beans.get()) {
      bean.run("sample", target -> target.sample(metric, value));
    }
  }
}
