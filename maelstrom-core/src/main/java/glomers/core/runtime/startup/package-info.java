/**
 * What a node's process does only when it starts: it checks the JVM's version, connects the
 * standard streams, prints {@code --help}, warms up the JVM, and holds back messages until its
 * peers run. This package is not part of the API.
 */
package glomers.core.runtime.startup;
