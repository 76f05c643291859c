package glomers.web.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** The output folder. */
record SiteFolder(Path path) {

  void write(String address, String text) throws IOException {
    Files.writeString(create(address), text);
  }

  void write(String address, byte[] bytes) throws IOException {
    Files.write(create(address), bytes);
  }

  void copy(Path file, String address) throws IOException {
    Files.copy(file, create(address), StandardCopyOption.REPLACE_EXISTING);
  }

  private Path create(String address) throws IOException {
    Path file = path.resolve(address);
    Files.createDirectories(file.getParent());
    return file;
  }
}
