package dev.muster.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OutlineTest {
    @Test
    void labelsAndArgumentsCannotControlATerminal() {
        var outline = new Outline().line("Args", "\u001b[2J").plain("a=\u001b]0;b");

        assertThat(outline).hasToString("Args:\t\\u001b[2J\na=\\u001b]0;b\n");
    }
}
