/** The playground, in which a player decides the fate of each message and node. */
package glomers.bench.play;
