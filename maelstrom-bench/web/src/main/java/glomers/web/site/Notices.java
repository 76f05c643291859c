package glomers.web.site;

import glomers.bench.json.Json;
import glomers.bench.page.Html;
import glomers.bench.page.Template;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/** Lists the third-party software that the site contains, with its licence texts. */
final class Notices {

  /** TeaVM's jars contain neither its NOTICE file nor its licence. */
  private static final String TEAVM =
      """
      This product includes software developed by Alexey Andreev (http://teavm.org).
      This product includes software developed by The Apache Software Foundation (http://www.apache.org/).
      This product includes software developed by Joda.org (http://www.joda.org/).

      TeaVM is licensed under the Apache License, Version 2.0, whose text follows.
      """;

  private Notices() {}

  /** Returns the content of the notices page. */
  static String toHtml() throws IOException {
    List<String> jackson = legalFiles(JsonParser.class, "META-INF/.*(NOTICE|LICENSE)");
    List<String> apache = legalFiles(JsonParser.class, "META-INF/LICENSE");
    return "<h1>Third-party notices</h1>\n<p>This site contains the following software and fonts.</p>\n"
        + section("TeaVM runtime and class library", List.of(TEAVM, apache.getFirst()))
        + section("Jackson Core", jackson)
        + section(
            "Jackson Databind and Annotations",
            legalFiles(JsonNode.class, "META-INF/(NOTICE|LICENSE)"))
        + npmPackages();
  }

  /** Returns a section for each npm package that {@code bundle.mjs} includes. */
  private static String npmPackages() {
    return Json.parse(Template.resource(Site.BUNDLES + "licences.json")).properties().stream()
        .map(entry ->
            section(
                entry.getKey(), entry.getValue().valueStream().map(JsonNode::asString).toList()))
        .collect(Collectors.joining());
  }

  private static String section(String name, List<String> texts) {
    return String.format(
        Locale.ROOT,
        "<details class=\"fold\"><summary>%s</summary><pre>%s</pre></details>\n",
        name,
        Html.escape(String.join("\n\n", texts)));
  }

  /** Reads the matching files of the jar that contains a class. Many jars use the same names. */
  private static List<String> legalFiles(Class<?> member, String pattern) throws IOException {
    List<String> texts = new ArrayList<>();
    try (ZipFile jar =
        new ZipFile(
            Path.of(member.getProtectionDomain().getCodeSource().getLocation().toURI()).toFile())) {
      for (ZipEntry entry : jar.stream().filter(file -> file.getName().matches(pattern)).toList()) {
        texts.add(new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
      }
    } catch (URISyntaxException e) {
      throw new IOException("Cannot locate the jar of " + member, e);
    }
    if (texts.isEmpty()) {
      throw new IOException("The jar of " + member + " has no file that matches " + pattern);
    }
    return texts;
  }
}
