package dev.torc.terminal;

import java.io.PrintWriter;
import java.util.List;

/**
 * Prints lines that stay, and below them a picture that is redrawn in place. Without a terminal, the picture is printed
 * only when it has changed.
 */
public final class Screen {
    private final PrintWriter out;
    private final boolean canMove = Terminal.isInteractive();
    private List<String> shown = List.of();

    public Screen(PrintWriter out) {
        this.out = out;
    }

    public void print(String line) {
        List<String> picture = shown;
        clear();
        out.println(line);
        if (canMove && !picture.isEmpty()) {
            show(picture);
        }
        out.flush();
    }

    public void show(List<String> picture) {
        if (!picture.equals(shown)) {
            clear();
            picture.forEach(out::println);
            out.flush();
            shown = picture;
        }
    }

    private void clear() {
        if (canMove && !shown.isEmpty()) {
            out.print("\u001b[" + shown.size() + "A\u001b[J");
            shown = List.of();
        }
    }
}
