import glomers.bench.junit.Seeds;
import glomers.bench.junit.Simulated;

class FloodTest {

  @Simulated("-w broadcast --rate 10 --runs 200")
  void sending_once_is_enough_without_faults(Seeds seeds) {
    seeds.areValid(Flood::main);
  }

  @Simulated("-w broadcast --rate 10 --nemesis partition --runs 200")
  void acknowledged_values_reach_every_node(Seeds seeds) {
    seeds.areValid(Flood::main);
  }
}
