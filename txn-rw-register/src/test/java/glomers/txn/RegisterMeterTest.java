package glomers.txn;

import static glomers.txn.Txns.r;
import static glomers.txn.Txns.w;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.core.message.TxnVerbs.Operation;
import glomers.core.message.TxnVerbs.Txn;
import glomers.txn.registers.RegisterMap;
import glomers.txn.registers.RegisterMeter;
import glomers.txn.registers.RunningTransactions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class RegisterMeterTest {

  @Test
  void a_burst_is_measured_without_comparing_each_running_transaction_to_the_registers() {
    int burst = 1_000;
    AtomicInteger reads = new AtomicInteger();
    RegisterMap<JsonNode> registers =
        new RegisterMap<>(value -> {
          reads.incrementAndGet();
          return value;
        });
    Operation write = w("x", "1");
    registers.put(write.key(), write.value());
    RunningTransactions running = new RunningTransactions();
    RegisterMeter meter = new RegisterMeter(registers, running, Optional.empty());
    Txn txn = new Txn(List.of(r("y"), write));

    for (int count = 1; count <= burst; count++) {
      running.add(txn);
      assertThat(meter.heapBytes()).isEqualTo((1 + count) * registers.heapBytes());
    }
    assertThat(reads).hasValueLessThan(2 * burst);

    for (int count = 1; count <= burst; count++) {
      running.remove(txn);
    }
    assertThat(meter.heapBytes()).isEqualTo(registers.heapBytes());
  }
}
