/**
 * The wire format below {@link glomers.core.runtime.MessageCodec}: lines, and message bodies as
 * JSON. This package is not part of the API.
 */
package glomers.core.runtime.wire;
