/** Support for the JSON codecs that are generated at compile time. */
package glomers.core.json;
