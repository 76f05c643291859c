/** Formats durations, numbers and untrusted strings for reports. */
package glomers.bench.text;
