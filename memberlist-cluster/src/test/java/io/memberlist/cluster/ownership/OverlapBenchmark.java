package io.memberlist.cluster.ownership;

import static java.time.Duration.ofSeconds;

import io.memberlist.simulator.campaign.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Prints for how long keys have two owners or none, in virtual time. */
class OverlapBenchmark {

  private static final int SEEDS = Integer.getInteger("seeds", 10);

  @Test
  void printTheTable() {
    System.out.println("| seconds, median and maximum | 5 instances | 20 instances |");
    row("no owner after a kill", false, shop -> ownerless(shop, shop.deployment::kill));
    row("no owner after a lost machine", false, shop -> ownerless(shop, shop.deployment::powerOff));
    row("two owners, pause of 60 s", false, OverlapBenchmark::pause);
    row("two owners, partition of 60 s", false, OverlapBenchmark::partition);
    row("the same with a majority", true, OverlapBenchmark::partition);
    row("until the small side owns nothing", true, OverlapBenchmark::withdrawal);
  }

  private static Duration ownerless(Shop shop, Consumer<Instance> end) {
    end.accept(shop.running().stream().filter(each -> !shop.ownsNothing(each)).toList().get(1));
    return shop.timeUntil(shop::allOwned);
  }

  private static Duration pause(Shop shop) {
    shop.instance(0).machine().pause(ofSeconds(60));
    shop.run(ofSeconds(60));
    return overlapUntilSettled(shop);
  }

  private static Duration partition(Shop shop) {
    shop.cutOff(smallSide(shop));
    shop.run(ofSeconds(60));
    shop.cluster.network().heal();
    return overlapUntilSettled(shop);
  }

  private static Duration withdrawal(Shop shop) {
    var small = smallSide(shop);
    shop.cutOff(small);
    return shop.timeUntil(() -> small.stream().allMatch(shop::ownsNothing));
  }

  private static List<Instance> smallSide(Shop shop) {
    return shop.running().subList(0, shop.running().size() * 2 / 5);
  }

  private static Duration overlapUntilSettled(Shop shop) {
    shop.timeUntil(shop.cluster::converged);
    shop.run(ofSeconds(10));
    return shop.overlap();
  }

  private static void row(String name, boolean majority, Function<Shop, Duration> measure) {
    var line = new StringBuilder("| " + name + " |");
    for (int size : List.of(5, 20)) {
      var seconds =
          LongStream.rangeClosed(1, SEEDS)
              .mapToObj(seed -> new Shop(seed, size, majority ? size / 2 + 1 : 1))
              .mapToDouble(shop -> measure.apply(shop).toMillis() / 1000.0)
              .sorted()
              .toArray();
      line.append(
          String.format(Locale.ROOT, " %.1f, %.1f |", seconds[SEEDS / 2], seconds[SEEDS - 1]));
    }
    System.out.println(line);
  }
}
