package glomers.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.json.Json;
import glomers.bench.page.Browser;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.ImageOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records the README's animation, in which a user drops a message, fixes the program and replays
 * the run. {@code -Dfilm=FILE} names the output file.
 */
final class ReadmeAnimationTest {

  /** The fix: each node resends its values five times per second. */
  private static final String FIX = "    setInterval(tell, 200);";

  private static final String AFTER = "    reply();\n";

  /** Shows the program in an overlay, and highlights the new line. */
  private static final String EDITOR =
      """
      (() => {
        document.querySelector("#editor")?.remove();
        const line = (text) => element("div", {
          style: text.includes("setInterval") ? "background: var(--ok-surface); color: var(--ok); font-weight: 600" : "",
        }, text || " ");
        document.body.append(element("pre", {
          id: "editor",
          style: "position: fixed; z-index: 2; inset: 5rem 8rem auto; padding: 1.2rem 1.6rem; font-size: 0.92rem; line-height: 1.5; background: var(--surface); border: 1px solid var(--border); border-radius: 12px; box-shadow: 0 12px 60px rgb(0 0 0 / 0.3); white-space: pre",
        }, element("b", {}, "mine.js"), ...%s.split("\\n").map(line)));
      })()
      """;

  @TempDir Path directory;

  private final PlayingCommand command = new PlayingCommand();

  @Test
  @Tag("integration")
  @EnabledIfSystemProperty(named = "film", matches = ".+")
  void a_failing_run_passes_when_it_is_replayed_on_the_fixed_program()
      throws IOException, InterruptedException {
    Path program = directory.resolve("mine.js");
    String text = Files.readString(Path.of("src/test/resources/glomers/bench/cli/film.js"));
    Files.writeString(program, text);
    Path profile = Files.createDirectory(directory.resolve("profile"));
    try (Browser browser = new Browser(Browser.installed().orElseThrow(), profile);
        Animation animation = new Animation(Path.of("../..").resolve(System.getProperty("film")))) {
      browser.emulate(1080, 640, false, false);
      browser.open(command.play(directory, program, "-w", "broadcast"));
      animation.add(browser, 120);
      command.after(browser, "run.forward()");
      animation.add(browser, 150);
      assertThat(command.after(browser, "document.querySelectorAll('.lose')[1].click()"))
          .isEqualTo("bad");
      animation.add(browser, 320);

      String shown =
          text.substring(
              text.indexOf("  if (body.type === \"init\")"),
              text.indexOf("  } else if (body.type === \"told\")"));
      browser.evaluate(EDITOR.formatted(literal(shown)));
      animation.add(browser, 120);
      for (int length : List.of(15, 22, FIX.length())) {
        browser.evaluate(EDITOR.formatted(literal(withFix(shown, FIX.substring(0, length)))));
        animation.add(browser, length == FIX.length() ? 200 : 25);
      }
      Files.writeString(program, withFix(text, FIX));
      browser.evaluate("document.querySelector('#editor').remove()");
      browser.evaluate(
          "document.querySelector('#reload').style.outline = '3px solid var(--accent)'");
      animation.add(browser, 130);
      browser.evaluate("document.querySelector('#reload').style.outline = ''");
      assertThat(command.after(browser, "document.querySelector('#reload').click()"))
          .isEqualTo("good");
      animation.add(browser, 250);
      browser.repeatUntil(
          () -> browser.evaluate("run.upcoming === undefined").asBoolean(),
          () -> command.after(browser, "run.forward()"));
      animation.add(browser, 350);
    } finally {
      command.stop();
    }
  }

  private static String withFix(String text, String line) {
    int index = text.indexOf(AFTER) + AFTER.length();
    return text.substring(0, index) + line + "\n" + text.substring(index);
  }

  private static String literal(String text) {
    return Json.line(text);
  }

  /** A looping GIF. */
  private static final class Animation implements AutoCloseable {

    private final ImageWriter writer = ImageIO.getImageWritersByFormatName("gif").next();
    private final ImageOutputStream out;

    Animation(Path file) throws IOException {
      Files.deleteIfExists(file);
      out = ImageIO.createImageOutputStream(file.toFile());
      writer.setOutput(out);
      writer.prepareWriteSequence(null);
    }

    /** Adds a screenshot that is shown for the given number of hundredths of a second. */
    void add(Browser browser, int hundredths) throws IOException, InterruptedException {
      Thread.sleep(500); // Waits for the color transitions.
      BufferedImage image = ImageIO.read(new ByteArrayInputStream(browser.screenshot()));
      IIOMetadata metadata =
          writer.getDefaultImageMetadata(ImageTypeSpecifier.createFromRenderedImage(image), null);
      String format = metadata.getNativeMetadataFormatName();
      IIOMetadataNode root = (IIOMetadataNode) metadata.getAsTree(format);
      IIOMetadataNode control = new IIOMetadataNode("GraphicControlExtension");
      control.setAttribute("disposalMethod", "none");
      control.setAttribute("userInputFlag", "FALSE");
      control.setAttribute("transparentColorFlag", "FALSE");
      control.setAttribute("delayTime", Integer.toString(hundredths));
      control.setAttribute("transparentColorIndex", "0");
      IIOMetadataNode loop = new IIOMetadataNode("ApplicationExtension");
      loop.setAttribute("applicationID", "NETSCAPE");
      loop.setAttribute("authenticationCode", "2.0");
      loop.setUserObject(new byte[] {1, 0, 0});
      IIOMetadataNode extensions = new IIOMetadataNode("ApplicationExtensions");
      extensions.appendChild(loop);
      root.appendChild(control);
      root.appendChild(extensions);
      metadata.setFromTree(format, root);
      writer.writeToSequence(new IIOImage(image, null, metadata), null);
    }

    @Override
    public void close() throws IOException {
      writer.endWriteSequence();
      out.close();
    }
  }
}
