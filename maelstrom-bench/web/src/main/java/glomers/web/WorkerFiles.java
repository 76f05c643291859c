package glomers.web;

import glomers.bench.json.Json;
import glomers.bench.page.Template;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the scripts of the site's workers, and the precomputed report of every solution. */
public final class WorkerFiles {

  private static final String JAVA =
      """
      function java() {
      %s
      onmessage = ({ data: [id, request] }) => postMessage([id, answer(request)]);
      return { begin, play, check, shrink, flawOfLine };
      }
      """;

  /** The module is part of a script, because a page that was opened from disk cannot fetch it. */
  private static final String JAVA_WASM =
      """
      function wasmBytes() {
      const text = atob("%s");
      const bytes = new Uint8Array(text.length);
      for (let i = 0; i < bytes.length; i++) bytes[i] = text.charCodeAt(i);
      return bytes;
      }
      async function javaWasm(bytes) {
      %s
      return (await TeaVM.wasmGC.load(bytes)).exports;
      }
      """;

  private static final String WASM_RUNTIME = "/org/teavm/backend/wasm/wasm-gc-runtime.min.js";

  private WorkerFiles() {}

  /**
   * Writes {@code java.js}, {@code java-wasm.js} and {@code reports.json}.
   *
   * @param arguments {@link Worker} as JavaScript, {@link EditorWorker} as WebAssembly, and the
   *     site's folder
   */
  public static void main(String[] arguments) throws IOException {
    Path site = Files.createDirectories(Path.of(arguments[2]));
    Files.writeString(
        site.resolve("java.js"),
        String.format(Locale.ROOT, JAVA, Files.readString(Path.of(arguments[0]))));
    String module = Base64.getEncoder().encodeToString(Files.readAllBytes(Path.of(arguments[1])));
    String runtime = Template.resource(WASM_RUNTIME);
    Files.writeString(
        site.resolve("java-wasm.js"), String.format(Locale.ROOT, JAVA_WASM, module, runtime));
    Files.write(site.resolve("reports.json"), Json.bytes(reports()));
  }

  /** Computes the reports at build time, because they are slow and independent of the reader. */
  private static ObjectNode reports() {
    ObjectNode reports = Json.object();
    for (JsonNode program : query("", "", "").path("programs")) {
      String name = program.asString();
      for (JsonNode step : query(name, "", "").path("steps")) {
        reports.set(name + "/" + step.asString(), query(name, step.asString(), "report"));
      }
    }
    return reports;
  }

  private static JsonNode query(String program, String step, String action) {
    ObjectNode request = Json.object();
    request.put("program", program).put("step", step).put("nodeCount", 0).put("hasDisk", false);
    request.put("chosenIn", "").put("wish", action).put("tried", 0).putArray("choices");
    return Json.parse(Worker.answer(request.toString()));
  }
}
