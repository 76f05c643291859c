/**
 * What messages and stored values share about JSON: support for the codecs that are generated at
 * compile time, and the checks that Jackson loses no field. This package is not part of the API.
 */
package glomers.core.json;
