/**
 * The file formats of journals and archives, and the real {@link glomers.core.runtime.Disk} that
 * stores them. This package is not part of the API.
 */
package glomers.core.runtime.disk;
