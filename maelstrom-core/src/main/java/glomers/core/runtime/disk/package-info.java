/**
 * A node's {@link glomers.core.runtime.disk.Disk}, and the file formats of its journal and its
 * archive. This package is not part of the API.
 */
package glomers.core.runtime.disk;
