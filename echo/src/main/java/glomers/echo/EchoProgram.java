package glomers.echo;

import glomers.core.message.EchoVerbs.Request;
import glomers.core.runtime.Nodes;

/** Challenge 1: echo. */
public final class EchoProgram {

  private EchoProgram() {}

  /** Runs the node on STDIN and STDOUT. */
  public static void main(String[] commandLine) {
    Nodes.run(commandLine, Request.class, EchoNode::new);
  }
}
