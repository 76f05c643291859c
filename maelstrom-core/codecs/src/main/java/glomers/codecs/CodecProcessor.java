package glomers.codecs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.Set;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.RoundEnvironment;
import javax.annotation.processing.SupportedAnnotationTypes;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/**
 * An annotation processor that generates a JSON codec for each message record. This moves to
 * compile time the reflection that Jackson Databind would otherwise do at every process start.
 * Reflection is slow in a cold JVM, and Maelstrom starts up to 25 nodes that must all answer {@code
 * init} within 10 s.
 *
 * <p>The record and its Jackson annotations remain the only definition of the format, and a
 * generated codec interprets them as Databind does. The supported components are integers, strings,
 * booleans, {@code JsonNode}s, enums, optionals, lists, maps with string keys, and other supported
 * records. A record with any other type or an unsupported annotation gets no codec, and the
 * compiler prints a note that gives the reason. Such a record still works, but the runtime uses
 * Databind for it, which is slower.
 */
@SupportedAnnotationTypes("com.fasterxml.jackson.annotation.JsonTypeName")
public final class CodecProcessor extends AbstractProcessor {

  static final String BODY = "glomers.core.message.Body";

  @Override
  public SourceVersion getSupportedSourceVersion() {
    return SourceVersion.latest();
  }

  @Override
  public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
    TypeElement body = processingEnv.getElementUtils().getTypeElement(BODY);
    if (body != null) {
      ElementFilter.typesIn(round.getRootElements()).forEach(type -> visit(type, body));
    }
    return false;
  }

  private void visit(TypeElement type, TypeElement body) {
    ElementFilter.typesIn(type.getEnclosedElements()).forEach(inner -> visit(inner, body));
    if (type.getKind() == ElementKind.RECORD
        && processingEnv.getTypeUtils().isAssignable(type.asType(), body.asType())
        && new JsonAnnotations(type).has("JsonTypeName")) {
      try {
        CodecSource source = new CodecSource(processingEnv, type);
        try (Writer file =
            processingEnv.getFiler().createSourceFile(source.className, type).openWriter()) {
          file.write(source.code);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (UnsupportedTypeException e) {
        // The note has no source position, with which Maven would take it for a warning.
        String note = type + " is using Jackson Databind; codecs do not support " + e.getMessage();
        processingEnv.getMessager().printNote(note);
      }
    }
  }
}
