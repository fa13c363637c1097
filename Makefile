# Every target makes the environment it needs: `make demo` or `make test` works as the first command in a fresh clone.
PYTHON ?= $(shell for p in python3 python3.14 python3.13 python3.12 python3.11; do \
	$$p -c 'import sys; sys.exit(sys.version_info < (3, 11))' >/dev/null 2>&1 && { echo $$p; break; }; done)
BIN := .venv/bin
# What runs Sightline, and besides it what tests and checks it.
READY := .venv/.ready
DEVELOPED := .venv/.ready-to-develop
# Nothing is compiled to bytecode beforehand: Python does so with what is imported.
INSTALL := $(BIN)/python -m pip install --quiet --disable-pip-version-check --no-compile
# In a process per processor; more than a few would wait for one another's teams of processes.
PYTEST := $(BIN)/python -m pytest --numprocesses logical --maxprocesses 4 --dist worksteal

# The libraries that speeds are compared with are no dependencies: without them a line says so.
INSTALL_REFERENCES := $(INSTALL) --no-deps --require-hashes --requirement tests/benchmarks/references.lock
FIGURES = $(ONLY) $(if $(SCALE),--scale $(SCALE))

# What checks the scripts of the console's, the person's and the editor's page; the pages themselves need no tool.
PAGE_TESTS := tests/launcher/watch/console/page
PAGE_TOOLS := .venv/page

# What builds the manual's site. It needs none of Sightline's libraries.
SITE_TOOLS := .venv-site

# Whoever forbids Python to keep bytecode has each of dozens of processes compile all packages anew: 3 s of work.
unexport PYTHONDONTWRITEBYTECODE

.PHONY: demo test test-long test-ros lint lint-page bench yardstick figures takeover air gazebo chaos chaos-short fuzz docs site lock clean

demo: $(READY)
	$(BIN)/sightline demo

# Every kind of test, one live team included: six to twelve minutes on two cores.
test: $(DEVELOPED)
	$(PYTEST) -m "not long"

# The long tests, but for their further cases, which `make chaos` runs: 25 to 50 minutes.
test-long: $(DEVELOPED)
	$(PYTEST) -m "long and not further"

# The tests with real nodes of ROS 2, in a network of their own: about two minutes. What it lacks, it says.
test-ros: $(DEVELOPED)
	tests/rclpy_environment/run.sh .venv/ros $(BIN)/python -m pytest -k rclpy \
		tests/processes/test_rclpy_nodes.py tests/processes/test_ros2_mission.py

lint: $(DEVELOPED)
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/mypy
	@if command -v npm >/dev/null; then $(MAKE) --no-print-directory lint-page; \
		else echo "npm is not installed: the scripts of the pages are not checked"; fi

lint-page: $(PAGE_TOOLS)/.ready
	$(PAGE_TOOLS)/node_modules/.bin/biome ci --config-path $(PAGE_TESTS) launcher/watch/console/page launcher/watch/device/page launcher/editor/page
	$(PAGE_TOOLS)/node_modules/.bin/tsc --project $(PAGE_TESTS)
	$(PAGE_TOOLS)/node_modules/.bin/tsc --project $(PAGE_TESTS)/tsconfig.phone.json

# Times single functions. With ONLY it prints tables with their aims instead, and writes nothing: those of the manual, and
# those for developers (tests/figures/making.py). `make bench ONLY=ratios` compares costs with an earlier commit.
bench: $(DEVELOPED)
	-@$(INSTALL_REFERENCES)
	$(BIN)/python -m $(if $(ONLY),tests.figures --print $(FIGURES),tests.benchmarks)

# Contact on fixed tours, beside the kept results of the commit AGAINST: about 30 minutes on two cores.
yardstick: $(DEVELOPED)
	OMP_NUM_THREADS=1 $(BIN)/python -m tests.yardstick $(ROWS) $(if $(AGAINST),--against $(AGAINST)) \
		$(if $(SEEDS),--seeds $(SEEDS)) $(if $(PICTURES),--pictures $(PICTURES)) \
		$(if $(FETCHED),--fetched) $(if $(NO_STEPS),--no-steps) \
		$(if $(STORED),--stored $(STORED)) $(if $(RESULTS),--results $(RESULTS)) $(if $(WRITE),--write)

# Measures and writes the tables of docs/reference/measurements.md: about five hours of processor time.
# `make figures ONLY=tags SCALE=3` makes one table, with three times as many missions.
figures: $(DEVELOPED)
	-@$(INSTALL_REFERENCES)
	$(BIN)/python -m tests.figures $(FIGURES)

# Real processes lose their leader, a robot, each other: about a quarter of an hour.
takeover: $(DEVELOPED)
	$(BIN)/python -m tests.campaigns.takeover

# Real peers in network namespaces, over ns-3's 802.11 and over a bridge that loses packets: about a quarter of an hour.
# It needs root. What else it lacks, it says.
air: $(DEVELOPED)
	$(BIN)/python -m tests.campaigns.air

# Missions in Gazebo without a screen, judged by its poses and contacts: about two minutes each. What it lacks, it says.
gazebo: $(DEVELOPED)
	@tests/campaigns/gazebo/run.sh .venv $(SCENARIO) $(if $(RUNS),--runs $(RUNS)) $(if $(PACE),--pace $(PACE)) \
		$(if $(PAUSE_AT),--pause-at $(PAUSE_AT)) $(if $(DURATION),--duration $(DURATION))

# Missions in virtual time in which much goes wrong. The largest part has two to four robots of a profile with links
# by radio; `python -m tests.campaigns.chaos --help` explains the other kinds.
# Then small and large teams set off, each of some faults breaks a chain, a person turns round in a room, and pilots ram.
# Last, persons fall and call mayday, and all views of packaged scenarios are compared.
# It takes about three hours of processor time. `make chaos FULL=1` takes the second value of each `size`: many hours.
size = $(if $(FULL),$(2),$(1))
chaos: $(DEVELOPED)
	$(PYTEST) -m further
	$(BIN)/python -m tests.campaigns.chaos --profiles $(call size,80,500) --missions $(call size,300,2000) \
		--ranged $(call size,8,60) --storeys $(call size,8,30) \
		$(foreach kind,real stuck walled changing steered full split,--$(kind) $(call size,8,40))
	$(BIN)/python -m tests.campaigns.starts $(call size,--counts 2 4 12 40,)
	$(BIN)/python -m tests.campaigns.healing
	$(BIN)/python -m tests.campaigns.making_room scanners
	$(BIN)/python -m tests.campaigns.corridors --drawn $(call size,18,90)
	$(BIN)/python -m tests.campaigns.ordinary_moves --scenes $(call size,40,400)
	$(BIN)/python -m tests.campaigns.sight lost
	$(BIN)/python -m tests.campaigns.sight stranded
	$(BIN)/python -m tests.campaigns.hostile_pilot --scenes $(call size,300,3000)
	$(BIN)/python -m tests.campaigns.hostile_pilot --scenes $(call size,50,500) --seed 1000000
	$(BIN)/python -m tests.campaigns.hostile_pilot --scenes $(call size,50,500) --seed 4000000
	$(BIN)/python -m tests.campaigns.hostile_pilot --scenes $(call size,50,500) --seed 5000000
	$(BIN)/python -m tests.campaigns.hostile_pilot --scenes $(call size,50,500) --seed 8000000
	$(BIN)/python -m tests.campaigns.hostile_pilot --scenes $(call size,50,500) --seed 9000000
	$(BIN)/python -m tests.campaigns.hostile_estimator --scenes $(call size,50,500)
	$(BIN)/python -m tests.campaigns.maydays --tours $(call size,2,10)
	$(BIN)/python -m tests.campaigns.views $(call size,crew demo explore lab_tour laptops office rescue room3 storeys walls,)

chaos-short: $(DEVELOPED)
	$(BIN)/python -m tests.campaigns.chaos --profiles 20 --missions 100 --ranged 5 --real 2 --stuck 2 --walled 2 --changing 2 --steered 2 --storeys 2 --full 2 --split 2

# A million inputs of our own, then as many of atheris, which is no dependency: without it the second half is left out.
fuzz: $(DEVELOPED)
	-@$(INSTALL) --no-deps --require-hashes --requirement tests/campaigns/fuzzer.lock
	$(BIN)/python -m tests.campaigns.fuzz
	@if $(BIN)/python -c 'import atheris' 2>/dev/null; then $(BIN)/python -m tests.campaigns.guided_fuzz; \
		else echo "atheris is not installed: no guided inputs"; fi

docs: $(DEVELOPED)
	@$(INSTALL) --no-deps --require-hashes --requirement docs/site/graphviz.lock
	$(BIN)/python -m protocol.schemas docs/reference/messages
	$(BIN)/python -m docs.site.election_diagram
	$(BIN)/python -m docs.site.term_table
	$(BIN)/python -m launcher.describe.scenario_file.reference docs/reference/scenario_keys.md
	$(BIN)/python -m launcher.python_reference docs/reference/python.md

# The manual as a site with search. A dead link fails.
site: $(SITE_TOOLS)/.ready
	rm -rf build/site
	$(SITE_TOOLS)/bin/sphinx-build --quiet --fail-on-warning --fresh-env --conf-dir docs/site --doctree-dir build/doctrees . build/site
	@echo "Open build/site/index.html in a browser."

# Needs uv (`pip install uv`); the locks hold hashes for every platform and Python >= 3.11.
lock:
	uv pip compile --universal --python-version 3.11 --generate-hashes --no-header --no-emit-index-url \
		--no-annotate --group build pyproject.toml -o requirements.lock
	uv pip compile --universal --python-version 3.11 --generate-hashes --no-header --no-emit-index-url \
		--no-annotate --constraint requirements.lock --group test --group lint --group build pyproject.toml \
		-o requirements-dev.lock
	uv pip compile --universal --python-version 3.11 --generate-hashes --no-header --no-emit-index-url \
		--no-annotate --constraint requirements.lock --group router --group build \
		-o launcher/run/hosts/services/router.lock
	uv pip compile --universal --python-version 3.11 --generate-hashes --no-header --no-emit-index-url \
		--no-annotate --group site -o docs/site/requirements.lock
	printf 'pygraphviz>=2\n' | uv pip compile --universal --python-version 3.11 --no-deps --generate-hashes --no-header \
		--no-emit-index-url --no-annotate - -o docs/site/graphviz.lock
	printf 'filterpy\ncodac\n' | uv pip compile --universal --python-version 3.11 --no-deps --generate-hashes --no-header \
		--no-emit-index-url --no-annotate - -o tests/benchmarks/references.lock
	printf 'atheris==3.0.0\n' | uv pip compile --universal --python-version 3.11 --no-deps --generate-hashes --no-header \
		--no-emit-index-url --no-annotate - -o tests/campaigns/fuzzer.lock

# The libraries that kernels are compiled with are installed beside the others, and compiling begins as soon as they are.
$(READY): requirements.lock pyproject.toml
	@test -n "$(PYTHON)" || { echo "Sightline needs Python 3.11 or newer: install it, or say make PYTHON=/path/to/python3"; exit 2; }
	@echo "Setting up .venv with $$($(PYTHON) --version) (once; about a minute) ..."
	@$(PYTHON) -m venv --clear .venv || { echo "Python's venv module is missing: on Debian, apt-get install python3-venv"; rm -rf .venv; exit 2; }
	@awk '/^[a-z]/ { file = /^(lazy-loader|llvmlite|numba|numpy|packaging|scipy|shapely)==/ ? "kernels" : "others" } \
		file { print > (".venv/" file ".lock") }' requirements.lock
	@$(INSTALL) --no-deps --require-hashes --requirement .venv/others.lock & others=$$!; \
		$(INSTALL) --no-deps --require-hashes --requirement .venv/kernels.lock || { wait; exit 1; }; \
		$(if $(filter demo test test-long,$(or $(MAKECMDGOALS),demo)),$(BIN)/python -m launcher.kernels &) \
		wait $$others
	@$(INSTALL) --no-deps --no-build-isolation --editable .
	@touch $(READY)

$(DEVELOPED): $(READY) requirements-dev.lock
	@$(INSTALL) --require-hashes --requirement requirements-dev.lock
	@touch $(DEVELOPED)

$(SITE_TOOLS)/.ready: docs/site/requirements.lock
	@$(PYTHON) -m venv --clear $(SITE_TOOLS)
	@$(SITE_TOOLS)/bin/python -m pip install --quiet --disable-pip-version-check --no-compile --require-hashes --requirement $<
	@touch $@

$(PAGE_TOOLS)/.ready: $(PAGE_TESTS)/package-lock.json | $(READY)
	@mkdir -p $(PAGE_TOOLS)
	@cp $(PAGE_TESTS)/package.json $(PAGE_TESTS)/package-lock.json $(PAGE_TOOLS)
	@npm ci --prefix $(PAGE_TOOLS) --silent --no-audit --no-fund
	@touch $@

clean:
	rm -rf .venv $(SITE_TOOLS) build dist *.egg-info .mypy_cache .pytest_cache .ruff_cache .hypothesis
