/** The page that a run can be looked at on: {@code index.html}, one file that needs no network. */
package glomers.bench.page;
