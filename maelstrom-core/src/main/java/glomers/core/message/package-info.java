/** The messages of Maelstrom's protocol, its workloads and its services, as records. */
package glomers.core.message;
