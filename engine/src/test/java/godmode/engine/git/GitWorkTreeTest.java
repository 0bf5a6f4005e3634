package godmode.engine.git;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GitWorkTreeTest {
  @TempDir private Path folder;
  private Path top;

  @BeforeEach
  void create_a_repository_with_two_services() throws IOException {
    top = folder.toRealPath().resolve("top");
    Files.createDirectories(top.resolve(".git"));
    Files.createDirectories(top.resolve("services/shop"));
    Files.createDirectories(top.resolve("services/bank"));
  }

  @Test
  void the_prefix_is_the_path_from_the_work_tree_root() {
    assertThat(GitWorkTree.prefix(List.of(top))).isEmpty();
    assertThat(GitWorkTree.prefix(List.of(top.resolve("services/shop"))))
        .isEqualTo("services/shop/");
  }

  @Test
  void the_prefix_of_several_directories_is_their_common_parent() {
    Path shop = top.resolve("services/shop");

    assertThat(GitWorkTree.prefix(List.of(shop, top.resolve("services/bank"))))
        .isEqualTo("services/");
    assertThat(GitWorkTree.prefix(List.of(shop, top))).isEmpty();
  }

  @Test
  void the_nearest_work_tree_counts_and_may_be_a_linked_one() throws IOException {
    Path shop = top.resolve("services/shop");
    Files.writeString(shop.resolve(".git"), "gitdir: elsewhere\n");

    assertThat(GitWorkTree.around(shop)).contains(new GitWorkTree(shop));
    assertThat(GitWorkTree.prefix(List.of(shop))).isEmpty();
  }

  @Test
  void the_prefix_is_empty_outside_a_work_tree() throws IOException {
    Path lone = Files.createDirectories(folder.toRealPath().resolve("lone/shop"));

    assertThat(GitWorkTree.around(lone)).isEmpty();
    assertThat(GitWorkTree.prefix(List.of(lone))).isEmpty();
  }
}
