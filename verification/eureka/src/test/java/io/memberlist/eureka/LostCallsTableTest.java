package io.memberlist.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class LostCallsTableTest {

  @Test
  void aRepeatedRowReplacesOnlyItsOwnCells(@TempDir Path folder) throws IOException {
    var page = Files.copy(Path.of("../../docs/reference/figures.md"), folder.resolve("figures.md"));
    var first = new LostCallsTable("");
    first.put(Row.KILL, Registry.MEMBERS, List.of("7", "0 (2 slow)"));
    first.put(Row.KILL, Registry.TUNED, List.of("100+"));
    first.put(Row.ROLLING, Registry.MEMBERS, List.of("3", "0"));
    first.put(Row.ROLLING, Registry.TUNED, List.of("40+"));
    LostCallsTable.write(page, "\n\n" + first.markdown() + "\n");

    var second = new LostCallsTable(Files.readString(page));
    second.put(Row.KILL, Registry.EUREKA, List.of("500+"));

    assertThat(second.markdown()).contains("| `kill -9` | 7 | 0 (2 slow) | 500+ | 100+ |\n");
    assertThat(second.quotation()).contains(" 3 calls", " 40 with a tuned Eureka");
  }
}
