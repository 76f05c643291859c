/**
 * TeaVM plugins that replace classes and methods, and enable the reflection that the bench needs.
 */
package glomers.web.build;
