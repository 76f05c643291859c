package glomers.txn.deltas;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.bench.script.ScriptedCluster;
import glomers.core.gossip.VersionVector;
import glomers.core.message.Body;
import glomers.core.message.TxnVerbs.Request;
import glomers.core.node.CallResult;
import glomers.core.node.Context;
import glomers.core.node.NodeProgram;
import glomers.core.node.RetryPolicy;
import glomers.core.testing.ForwardingContext;
import glomers.txn.deltas.DeltaMessage.Offer;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how many offers a node accepts at once. The cluster only supplies a context. */
final class DownloaderTest {

  private final Set<String> sources = new HashSet<>();
  private Downloader downloader;

  @ParameterizedTest(name = "{0} pages of {1} bytes")
  @CsvSource({"1, 70000, 24", "1, 1048576, 5", "20, 50000, 5", "1, 1048577, 1", "90, 1048576, 1"})
  void the_offers_of_24_peers_start_4_mebibytes_of_small_downloads_and_one_bulk_download(
      int pageCount, long pageBytes, int downloads) {
    var program =
        NodeProgram.of(
            Request.class,
            DeltaMessage.class,
            (context, options) -> {
              RetryPolicy retries = DeltaOptions.parse(options).retries();
              downloader = new Downloader(new SilentPeers(context), retries, delta -> {});
              return new DeltaTxnNode(context, options);
            });
    ScriptedCluster.of(program, 1, 1);

    for (int peer = 1; peer <= 24; peer++) {
      Offer offer = new Offer(peer, new VersionVector(), pageCount, pageBytes);
      downloader.onOffer("n" + peer, offer, 0);
    }

    assertThat(sources).hasSize(downloads);
  }

  /** Records the destinations of fetches, and never delivers a page. */
  private final class SilentPeers extends ForwardingContext {

    SilentPeers(Context real) {
      super(real);
    }

    @Override
    public <T extends Body> void call(
        String dest,
        Body request,
        Class<T> replyType,
        RetryPolicy policy,
        Consumer<CallResult<T>> onResult) {
      sources.add(dest);
    }
  }
}
