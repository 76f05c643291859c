# The 15 scenarios of Gossip Glomers. Each has the course's number and a short name, so `make 3b` and `make mnb` both run multi-node
# broadcast. A module's name runs all of its scenarios: `make broadcast`.
#
#   $(call built,MODULE)            builds MODULE/target/MODULE.jar, also for a module that you add, and the test bench
#   $(call maelstrom-test,FLAGS)    runs `maelstrom test FLAGS`, on our test bench if Maelstrom is not installed
#   course-limits                   fail the scenario if its run exceeds them
#   solution-options                are passed to our nodes, after `--`
#
# `make` without arguments lists the other targets, and variables such as STEP. The bench reads these scenarios from
# maelstrom-bench/course/course.txt, and MakefileTest checks that both files agree.

include .mvn/make/common.mk     # finds the JDK, and quotes shell words
include .mvn/make/build.mk      # build, test, install and the other Maven builds
include .mvn/make/scenarios.mk  # maelstrom-test; all and simulate
include .mvn/make/practice.mk   # runs your own node instead of ours
include .mvn/make/tools.mk      # swarm, play, serve, perf and the download of Maelstrom
include .mvn/make/help.mk

# ---- Challenge 1: echo
echo: 1

1: echoer
echoer: $(call built,echo)
	$(call maelstrom-test,-w echo --node-count 1 --time-limit 10 \
		--bin echo/target/echo.jar)

# ---- Challenge 2: unique IDs
unique-ids: 2

2: unique-id
unique-id: $(call built,unique-ids)
	$(call maelstrom-test,-w unique-ids --node-count 3 --time-limit 30 --rate 1000 --availability total --nemesis partition \
		--bin unique-ids/target/unique-ids.jar)

# ---- Challenge 3: broadcast
broadcast: 3a 3b 3c 3d 3e

3a: snb  # single node
snb: $(call built,broadcast)
	$(call maelstrom-test,-w broadcast --node-count 1 --time-limit 20 --rate 10 \
		--bin broadcast/target/broadcast.jar)

3b: mnb  # multi-node
mnb: $(call built,broadcast)
	$(call maelstrom-test,-w broadcast --node-count 5 --time-limit 20 --rate 10 \
		--bin broadcast/target/broadcast.jar)

3c: ftb  # fault-tolerant
ftb: $(call built,broadcast)
	$(call maelstrom-test,-w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition \
		--bin broadcast/target/broadcast.jar)

3d: eb-one  # efficient, part 1: direct pushes, without rounds, lower the latency
eb-one: solution-options = --round-millis 0
eb-one: course-limits = --messages-per-operation 30 --median-millis 400 --max-millis 600
eb-one: $(call built,broadcast)
	$(call maelstrom-test,-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 \
		--bin broadcast/target/broadcast.jar)

3e: eb-two  # efficient, part 2: long rounds save messages
eb-two: solution-options = --round-millis 500
eb-two: course-limits = --messages-per-operation 20 --median-millis 1000 --max-millis 2000
eb-two: $(call built,broadcast)
	$(call maelstrom-test,-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100 \
		--bin broadcast/target/broadcast.jar)

# ---- Challenge 4: grow-only counter
g-counter: 4

4: goc
goc: $(call built,g-counter)
	$(call maelstrom-test,-w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition \
		--bin g-counter/target/g-counter.jar)

# ---- Challenge 5: Kafka-style log
kafka-log: 5a 5b 5c

5a: sn-kafka  # single node
sn-kafka: $(call built,kafka-log)
	$(call maelstrom-test,-w kafka --node-count 1 --concurrency 2n --time-limit 20 --rate 1000 \
		--bin kafka-log/target/kafka-log.jar)

5b: mn-kafka  # multi-node
mn-kafka: $(call built,kafka-log)
	$(call maelstrom-test,-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 \
		--bin kafka-log/target/kafka-log.jar)

5c: e-kafka  # efficient; the course repeats the test of 5b, and sets no limit
e-kafka: $(call built,kafka-log)
	$(call maelstrom-test,-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 \
		--bin kafka-log/target/kafka-log.jar)

# ---- Challenge 6: totally available transactions
txn-rw-register: 6a 6b 6c

6a: sn-tat  # single node
sn-tat: $(call built,txn-rw-register)
	$(call maelstrom-test,-w txn-rw-register --node-count 1 --time-limit 20 --rate 1000 --concurrency 2n \
		--consistency-models read-uncommitted --availability total \
		--bin txn-rw-register/target/txn-rw-register.jar)

6b: tarut tarut-partition  # read uncommitted, without and with partitions
tarut: $(call built,txn-rw-register)
	$(call maelstrom-test,-w txn-rw-register --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 \
		--consistency-models read-uncommitted \
		--bin txn-rw-register/target/txn-rw-register.jar)

tarut-partition: $(call built,txn-rw-register)
	$(call maelstrom-test,-w txn-rw-register --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 \
		--consistency-models read-uncommitted --availability total --nemesis partition \
		--bin txn-rw-register/target/txn-rw-register.jar)

6c: tarct  # read committed
tarct: $(call built,txn-rw-register)
	$(call maelstrom-test,-w txn-rw-register --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 \
		--consistency-models read-committed --availability total --nemesis partition \
		--bin txn-rw-register/target/txn-rw-register.jar)
