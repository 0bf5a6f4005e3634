package godmode.engine.setup;

import godmode.core.facts.vocabulary.BundledText;
import godmode.engine.UserError;
import godmode.engine.files.PathContainmentCheck;
import godmode.record.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** A file that tells coding agents when and how to use the program. */
public final class AgentSkillFile {
  private static final String FILE = "skills/godmode/SKILL.md";

  private final Path root;
  private final String path;

  /**
   * @param root of the repository
   */
  public AgentSkillFile(Path root) throws IOException {
    if (!Files.isDirectory(root.toAbsolutePath())) {
      throw new UserError(root + " is no directory; name that of a repository");
    }
    this.root = root.toRealPath();
    boolean hasClaudeFolder = Files.isDirectory(this.root.resolve(".claude"));
    // Claude Code reads skills from its own folder; other agents share .agents.
    this.path = (hasClaudeFolder ? ".claude/" : ".agents/") + FILE;
  }

  /** Where it is, relative to the root. */
  public String path() {
    return path;
  }

  /** Writes it, unless there is one. */
  public boolean write() throws IOException {
    Path file = PathContainmentCheck.resolve(root, path);
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      return false;
    }
    AtomicFile.write(file, text());
    return true;
  }

  public static String text() {
    return BundledText.of(AgentSkillFile.class, "SKILL.md");
  }
}
