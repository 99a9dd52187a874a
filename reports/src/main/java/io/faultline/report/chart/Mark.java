package io.faultline.report.chart;

import io.faultline.report.chart.FigureGraphics.Anchor;

import org.jfree.chart.annotations.AbstractXYAnnotation;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.PlotRenderingInfo;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.RectangleEdge;

import java.awt.BasicStroke;
import java.awt.Graphics2D;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/// Something drawn into a plot, at a place given in the plot's own units.
final class Mark extends AbstractXYAnnotation {

    private static final double LETTER_SIZE = 10.5;
    private static final double CAP_HEIGHT = 0.73;

    private final BiConsumer<Graphics2D, Place> painter;

    /// Where the plot puts its units.
    private record Place(ValueAxis domain, ValueAxis range, Rectangle2D dataArea) {
        double x(double value) {
            return domain.valueToJava2D(value, dataArea, RectangleEdge.BOTTOM);
        }

        double y(double value) {
            return range.valueToJava2D(value, dataArea, RectangleEdge.LEFT);
        }
    }

    private Mark(BiConsumer<Graphics2D, Place> painter) {
        this.painter = painter;
    }

    @Override
    public void draw(
            Graphics2D g2,
            XYPlot plot,
            Rectangle2D dataArea,
            ValueAxis domain,
            ValueAxis range,
            int rendererIndex,
            PlotRenderingInfo info) {
        painter.accept(g2, new Place(domain, range, dataArea));
    }

    /// A box from `x1` to `x2`, at least `least` pixels wide.
    ///
    /// @param title what is said to who points at it
    static Mark box(
            double x1, double x2, double y1, double y2, Ink ink, double least, String title) {
        return new Mark((g2, place) -> {
            double left = place.x(x1);
            double width = Math.max(least, place.x(x2) - left);
            double top = Math.min(place.y(y1), place.y(y2));
            double height = Math.abs(place.y(y2) - place.y(y1));
            var box = new Rectangle2D.Double(left, top, width, height);
            if (g2 instanceof FigureGraphics svg) {
                svg.box(box, ink, title);
            } else {
                g2.setPaint(ink.paint());
                g2.fill(box);
            }
        });
    }

    /// A text in the middle of a box, if there is room for it.
    static Mark caption(double x1, double x2, double y1, double y2, Ink ink, String text) {
        return new Mark((g2, place) -> {
            g2.setFont(BundledFont.of(LETTER_SIZE));
            double width = g2.getFontMetrics().stringWidth(text);
            double room = place.x(x2) - place.x(x1);
            if (width + 3 <= room && Math.abs(place.y(y2) - place.y(y1)) >= LETTER_SIZE) {
                g2.setPaint(ink.paint());
                g2.setRenderingHint(FigureGraphics.ANCHOR, Anchor.MIDDLE);
                double middle = (place.x(x1) + place.x(x2)) / 2;
                g2.drawString(text, (float) (middle - width / 2), baseline(place.y((y1 + y2) / 2)));
            }
        });
    }

    /// Where letters stand whose middle is at `y`.
    private static float baseline(double y) {
        return (float) (y + CAP_HEIGHT * LETTER_SIZE / 2);
    }

    /// A line.
    static Mark line(
            double x1, double y1, double x2, double y2, Ink ink, float width, float... dash) {
        return new Mark((g2, place) -> {
            g2.setPaint(ink.paint());
            g2.setStroke(stroke(width, dash));
            g2.draw(new Line2D.Double(place.x(x1), place.y(y1), place.x(x2), place.y(y2)));
        });
    }

    /// A solid stroke, or a dashed one if there is a pattern.
    static BasicStroke stroke(float width, float... dash) {
        return dash.length == 0
                ? new BasicStroke(width)
                : new BasicStroke(width, BasicStroke.CAP_BUTT, BasicStroke.JOIN_MITER, 10, dash, 0);
    }

    /// A line that is at `ys[i]` from `edges[i]` to `edges[i + 1]`.
    static Mark steps(double[] edges, double[] ys, Ink ink, float... dash) {
        return new Mark((g2, place) -> {
            g2.setPaint(ink.paint());
            g2.setStroke(stroke(1.5f, dash));
            g2.draw(path(corners(edges, ys, 0, ys.length, place)));
        });
    }

    /// The area between two lines of [#steps], wherever both have a value and the upper one is
    /// higher.
    static Mark band(double[] edges, double[] lower, double[] upper, Ink ink) {
        return new Mark((g2, place) -> {
            var area = new Path2D.Double();
            int from = 0;
            for (int to = 0; to <= lower.length; to++) {
                if (to < lower.length && lower[to] < upper[to]) {
                    continue;
                }
                if (from < to) {
                    var outline = corners(edges, upper, from, to, place);
                    outline.addAll(corners(edges, lower, from, to, place).reversed());
                    area.append(path(outline), false);
                }
                from = to + 1;
            }
            g2.setPaint(ink.paint());
            g2.fill(area);
        });
    }

    /// The corners of some steps; steps of equal height are one.
    private static List<Point2D> corners(
            double[] edges, double[] ys, int from, int to, Place place) {
        var corners = new ArrayList<Point2D>();
        for (int i = from; i < to; i++) {
            if (i == from || ys[i] != ys[i - 1]) {
                corners.add(new Point2D.Double(place.x(edges[i]), place.y(ys[i])));
            }
            if (i == to - 1 || ys[i] != ys[i + 1]) {
                corners.add(new Point2D.Double(place.x(edges[i + 1]), place.y(ys[i])));
            }
        }
        return corners;
    }

    private static Path2D path(List<Point2D> corners) {
        var path = new Path2D.Double();
        path.moveTo(corners.getFirst().getX(), corners.getFirst().getY());
        corners.stream().skip(1).forEach(it -> path.lineTo(it.getX(), it.getY()));
        return path;
    }

    /// A cross over a place, `size` pixels wide.
    static Mark cross(double x, double y, double size, Ink ink) {
        return new Mark((g2, place) -> {
            double px = place.x(x);
            double py = place.y(y);
            double r = size / 2;
            g2.setPaint(ink.paint());
            g2.setStroke(new BasicStroke(2.4f, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
            g2.draw(new Line2D.Double(px - r, py - r, px + r, py + r));
            g2.draw(new Line2D.Double(px - r, py + r, px + r, py - r));
        });
    }

    /// A text that begins `dx` pixels to the right of a place, or ends so far to the left of it if
    /// `dx` is negative.
    static Mark text(double x, double y, String text, Ink ink, double dx) {
        return new Mark((g2, place) -> {
            g2.setFont(BundledFont.of(LETTER_SIZE));
            g2.setPaint(ink.paint());
            boolean ends = dx < 0;
            double width = ends ? g2.getFontMetrics().stringWidth(text) : 0;
            g2.setRenderingHint(FigureGraphics.ANCHOR, ends ? Anchor.END : Anchor.START);
            g2.drawString(text, (float) (place.x(x) + dx - width), baseline(place.y(y)));
        });
    }

    /// @param corners x and y of each
    static Path2D polygon(double... corners) {
        var path = new Path2D.Double();
        path.moveTo(corners[0], corners[1]);
        for (int i = 2; i < corners.length; i += 2) {
            path.lineTo(corners[i], corners[i + 1]);
        }
        path.closePath();
        return path;
    }
}
