package dev.torc.commands.feature.server;

/** A picture of dots, written as text. */
final class Canvas {
    private static final int BRAILLE = 0x2800;

    /** The bit of each dot in a Braille character, which is two dots wide and four high. */
    private static final int[][] BITS = {{0x01, 0x08}, {0x02, 0x10}, {0x04, 0x20}, {0x40, 0x80}};

    private final int width;
    private final int height;
    private final boolean[] dots;

    Canvas(int width, int height) {
        this.width = width;
        this.height = height;
        this.dots = new boolean[width * height];
    }

    /** Draws a straight line, both ends included. All of it must lie inside. */
    void line(int fromX, int fromY, int toX, int toY) {
        int steps = Math.max(1, Math.max(Math.abs(toX - fromX), Math.abs(toY - fromY)));
        for (int step = 0; step <= steps; step++) {
            double part = (double) step / steps;
            int x = (int) Math.round(fromX + part * (toX - fromX));
            int y = (int) Math.round(fromY + part * (toY - fromY));
            dots[y * width + x] = true;
        }
    }

    /** Returns the picture as lines of Braille characters. */
    String braille() {
        StringBuilder out = new StringBuilder();
        for (int top = 0; top < height; top += BITS.length) {
            for (int left = 0; left < width; left += 2) {
                out.append((char) (BRAILLE + bits(left, top)));
            }
            out.append('\n');
        }
        return out.toString();
    }

    private int bits(int left, int top) {
        int bits = 0;
        for (int y = top; y < Math.min(top + BITS.length, height); y++) {
            for (int x = left; x < Math.min(left + 2, width); x++) {
                bits |= dots[y * width + x] ? BITS[y - top][x - left] : 0;
            }
        }
        return bits;
    }
}
