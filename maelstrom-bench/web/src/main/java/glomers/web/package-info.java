/**
 * The bench in a browser: the entry point that TeaVM compiles to JavaScript, and the nodes that
 * learners write there.
 */
package glomers.web;
