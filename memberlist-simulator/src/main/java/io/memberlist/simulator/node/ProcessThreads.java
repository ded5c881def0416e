package io.memberlist.simulator.node;

import io.memberlist.simulator.internal.CpuBudget;
import io.memberlist.simulator.internal.CpuBudget.WorkQueue;

/**
 * The threads of a node that compete for a {@link CpuBudget}. Timers and workers do not queue
 * behind packets, so a node that is short of CPU goes on sending while it reads its answers late.
 */
record ProcessThreads(CpuBudget budget, WorkQueue packets, WorkQueue timers, WorkQueue workers) {

  ProcessThreads(CpuBudget budget) {
    this(
        budget,
        budget.new WorkQueue(CpuBudget.PACKET_NANOS),
        budget.new WorkQueue(CpuBudget.TASK_NANOS),
        budget.new WorkQueue(CpuBudget.TASK_NANOS));
  }

  void clear() {
    packets.clear();
    timers.clear();
    workers.clear();
  }
}
