// Prints a number from std::random_device, and exits.
#include <iostream>
#include <random>

int main() {
  std::cerr << "number " << std::random_device{}() << std::endl;
  return 3;
}
