package io.memberlist.research.experiment;

import java.util.List;

/**
 * A line chart.
 *
 * @param name the file name, without extension
 * @param logarithmicX whether the x axis is logarithmic
 * @param logarithmicY whether the y axis is logarithmic
 */
public record Plot(
    String name,
    String title,
    String xLabel,
    String yLabel,
    boolean logarithmicX,
    boolean logarithmicY,
    List<Line> lines) {

  /**
   * One data series of the chart.
   *
   * @param name the label in the legend
   * @param published whether the values come from a publication; such lines are dashed
   * @param points the (x, y) pairs, ordered by x
   */
  public record Line(String name, boolean published, List<double[]> points) {}

  /** Creates a chart with the cluster size on a logarithmic x axis. */
  public static Plot overN(String name, String title, String yLabel, List<Line> lines) {
    return new Plot(name, title, "members", yLabel, true, false, lines);
  }
}
