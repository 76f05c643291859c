package glomers.bench.json;

import glomers.bench.text.PlainText;
import java.util.Locale;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;

/**
 * Escapes the characters that are not {@linkplain PlainText safe to display}. JSON itself requires
 * escaping only a few of them.
 */
final class Escapes extends CharacterEscapes {
  private static final long serialVersionUID = 1;

  /**
   * Writes Unicode escape sequences, which a JSON parser converts back to the original characters.
   */
  static final Escapes NUMBERS = new Escapes(false);

  /** Writes the replacement symbols for display, and keeps line breaks. */
  static final Escapes PICTURES = new Escapes(true);

  private final boolean isForPeople;
  private final int[] codes = standardAsciiEscapesForJSON();

  private Escapes(boolean isForPeople) {
    this.isForPeople = isForPeople;
    for (int c = 0; c < codes.length; c++) {
      if (!PlainText.isPlain(c) && (codes[c] == ESCAPE_NONE || isForPeople && c != '\n')) {
        codes[c] = ESCAPE_CUSTOM;
      }
    }
  }

  @Override
  public int[] getEscapeCodesForAscii() {
    return codes;
  }

  @Override
  public SerializableString getEscapeSequence(int c) {
    if (PlainText.isPlain(c) || Character.isSurrogate((char) c)) {
      return null;
    }
    return new SerializedString(
        isForPeople
            ? String.valueOf((char) PlainText.shown(c))
            : String.format(Locale.ROOT, "\\u%04X", c));
  }
}
