package io.suanpan.benchmarks.report;

import io.suanpan.text.Html;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Chart as SVG: lines, by default on a logarithmic axis, or bars. It needs no script or style, and fits a phone. For one use. */
final class Chart {
    /** Colours that people with colour blindness can tell apart (Okabe and Ito). Dashes do the same on paper. */
    private static final List<String> COLOURS = List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#555555", "#56b4e9");
    private static final List<String> DASHES = List.of("none", "6 2", "2 2", "8 2 2 2", "4 4", "1 3", "10 3");
    private static final int WIDTH = 400;
    private static final int LEFT = 56;
    private static final int RIGHT = 376;
    private static final int TOP = 34;
    private static final int BOTTOM = 210;
    private static final int ROW = 17;
    private static final int MOST_DOTS = 30;
    private static final int TICKS = 5;

    private final String title;
    private final Map<String, List<Point>> series = new LinkedHashMap<>();
    private final StringBuilder svg = new StringBuilder();
    private String markName;
    private Point mark;
    private boolean isLinear;
    private double mostX;
    private double mostY;
    private double lowPower;
    private double highPower;

    /** Point of a line; x is 0 or more. */
    record Point(double x, double y) {}

    Chart(final String title) {
        this.title = title;
    }

    /** Makes the vertical axis linear, from 0. */
    Chart linear() {
        isLinear = true;
        return this;
    }

    /** Adds a line, without the points that a logarithmic axis cannot show. */
    Chart add(final String name, final Stream<Point> points) {
        final List<Point> shown = points.filter(point -> point.y() > 0).sorted(Comparator.comparingDouble(Point::x)).toList();
        if (!shown.isEmpty() && series.size() < COLOURS.size()) {
            series.put(name, shown);
        }
        return this;
    }

    /** Highlights a point. */
    void mark(final String name, final Point point) {
        markName = name;
        mark = point;
    }

    /** Draws the lines; empty if there are none. */
    String lines(final String xTitle, final DoubleFunction<String> xText, final DoubleFunction<String> yText) {
        if (series.isEmpty()) {
            return "";
        }
        final DoubleSummaryStatistics ys = series.values().stream().flatMap(List::stream).mapToDouble(Point::y).summaryStatistics();
        mostX = Math.max(1, series.values().stream().flatMap(List::stream).mapToDouble(Point::x).max().orElseThrow());
        mostY = step(ys.getMax()) * Math.ceil(ys.getMax() / step(ys.getMax()));
        lowPower = Math.floor(Math.log10(ys.getMin()));
        highPower = Math.max(lowPower + 1, Math.ceil(Math.log10(ys.getMax())));
        drawAxes(xText, yText);
        text((LEFT + RIGHT) / 2.0, BOTTOM + 2 * ROW, "middle", xTitle);
        int index = 0;
        for (final Map.Entry<String, List<Point>> line : series.entrySet()) {
            drawLine(index++, line.getKey(), line.getValue());
        }
        if (mark != null) {
            svg.append("<circle r='6' fill='none' stroke='#111' stroke-width='1.5' transform='translate(" + place(mark) + ")'/>");
            path("M" + place(mark) + "V" + TOP, "#111", "1 2", 1);
            text(x(mark.x()), TOP - 3, mark.x() < mostX / 2 ? "start" : "end", markName);
        }
        return finish(BOTTOM + ROW * (3 + (index + 1) / 2));
    }

    /** Draws a bar for each value; empty if there are none. A value of {@code full} fills the width. */
    String bars(final Map<String, Double> values, final double full, final DoubleFunction<String> valueText) {
        int y = TOP + 6;
        for (final Map.Entry<String, Double> bar : values.entrySet()) {
            text(4, y, "start", bar.getKey());
            text(RIGHT + 4, y, "end", valueText.apply(bar.getValue()));
            path("M4," + (y + 10) + "h" + RIGHT, "#e8ebef", "none", 10);
            path("M4," + (y + 10) + "h" + Math.round(RIGHT * Math.min(1, bar.getValue() / full)), COLOURS.get(0), "none", 10);
            y += 2 * ROW;
        }
        return values.isEmpty() ? "" : finish(y - 8);
    }

    /** Joins two drawn charts of the same height. */
    static String beside(final String left, final String right) {
        return String.format(Locale.ROOT, """
            <svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %s %s' role='img'>
            <svg width='50%%'>%s</svg><svg x='50%%' width='50%%'>%s</svg></svg>
            """, 2 * WIDTH, left.replaceFirst("(?s).*?viewBox='0 0 \\d+ (\\d+)'.*", "$1"), left, right);
    }

    private void drawAxes(final DoubleFunction<String> xText, final DoubleFunction<String> yText) {
        for (int tick = 0; isLinear && tick * step(mostY) <= mostY; tick++) {
            drawLevel(tick * step(mostY), yText);
        }
        for (int power = (int) lowPower; !isLinear && power <= highPower; power++) {
            for (final int digit : highPower - lowPower <= 2 && power < highPower ? List.of(1, 2, 5) : List.of(1)) {
                drawLevel(digit * Math.pow(10, power), yText);
            }
        }
        final double step = step(mostX);
        for (int tick = 0; tick * step <= mostX; tick++) {
            path("M" + x(tick * step) + "," + BOTTOM + "v4", "#888", "none", 1);
            text(x(tick * step), BOTTOM + ROW, "middle", xText.apply(tick * step));
        }
    }

    private void drawLevel(final double value, final DoubleFunction<String> yText) {
        path("M" + LEFT + "," + y(value) + "H" + RIGHT, "#dde1e6", "none", 1);
        text(LEFT - 6, y(value) + 4, "end", yText.apply(value));
    }

    /** Distance of the ticks on a linear axis. */
    private static double step(final double most) {
        final double decade = Math.max(1, Math.pow(10, Math.floor(Math.log10(most / TICKS))));
        return decade * DoubleStream.of(1, 2, 5).filter(digit -> most < digit * decade * (TICKS + 1)).findFirst().orElse(10);
    }

    private void drawLine(final int index, final String name, final List<Point> points) {
        final String colour = COLOURS.get(index);
        path(points.stream().map(this::place).collect(Collectors.joining(" ", "M", "")), colour, DASHES.get(index), 2);
        if (points.size() <= MOST_DOTS) {
            points.forEach(point -> svg.append("<circle r='2.5' fill='" + colour + "' transform='translate(" + place(point) + ")'/>"));
        }
        final int left = 10 + index % 2 * WIDTH / 2;
        final int base = BOTTOM + ROW * (3 + index / 2) + 4;
        path("M" + left + "," + (base - 4) + "h22", colour, DASHES.get(index), 2);
        text(left + 28, base, "start", name);
    }

    private String place(final Point point) {
        return x(point.x()) + "," + y(point.y());
    }

    private double x(final double value) {
        return Math.rint(10 * (LEFT + (RIGHT - LEFT) * value / mostX)) / 10;
    }

    private double y(final double value) {
        final double height = isLinear ? value / mostY : (Math.log10(value) - lowPower) / (highPower - lowPower);
        return Math.rint(10 * (BOTTOM - (BOTTOM - TOP) * height)) / 10;
    }

    private void path(final String way, final String colour, final String dashes, final int width) {
        svg.append(String.format(Locale.ROOT, "<path d='%s' fill='none' stroke='%s' stroke-dasharray='%s' stroke-width='%s'/>", way, colour,
            dashes, width));
    }

    private void text(final double x, final double y, final String anchor, final String words) {
        svg.append(String.format(Locale.ROOT, "<text x='%s' y='%s' text-anchor='%s'>%s</text>", x, y, anchor, Html.escape(words)));
    }

    private String finish(final int height) {
        return String.format(Locale.ROOT, """
            <svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %s %s' role='img' font-family='sans-serif' font-size='12' fill='#333'>
            <title>%3$s</title><rect width='100%%' height='100%%' fill='#fff'/>
            <text x='4' y='16' font-size='14' font-weight='bold'>%3$s</text>%4$s</svg>
            """, WIDTH, height, Html.escape(title), svg);
    }
}
