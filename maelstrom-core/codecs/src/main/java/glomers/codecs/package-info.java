/**
 * An annotation processor that generates JSON codecs for message records, so that nodes start
 * without reflection.
 */
package glomers.codecs;
