"""Runs one module of CPython's own test suite: unittests.py MODULE [TEXT OF EXCLUDED TESTS]...

The output has the form of Go's, so that one reader serves both: "--- PASS: name".
"""
import importlib
import os
import sys
import unittest

from test import support

support.use_resources = []
support.verbose = 0
output = os.fdopen(os.dup(1), "w", buffering=1)
os.dup2(os.open(os.devnull, os.O_WRONLY), 1)
runner = os.getpid()


def flattened(suite):
    for test in suite:
        yield from flattened(test) if isinstance(test, unittest.TestSuite) else [test]


class Result(unittest.TestResult):
    def startTest(self, test):
        super().startTest(test)
        self.before = len(self.failures), len(self.errors), len(self.skipped)

    def stopTest(self, test):
        failures, errors, skipped = self.before
        problems = self.failures[failures:] + self.errors[errors:]
        outcome = "FAIL" if problems else "SKIP" if self.skipped[skipped:] else "PASS"
        if os.getpid() == runner:
            print(f"--- {outcome}: {test.id().removeprefix('test.')}", file=output)
            for _, reason in problems + self.skipped[skipped:]:
                print("    " + reason.strip()[-600:].replace("\n", "\n    "), file=output)


module, *excluded = sys.argv[1:]
tests = flattened(unittest.defaultTestLoader.loadTestsFromModule(importlib.import_module("test." + module)))
unittest.TestSuite(test for test in tests if not any(text in test.id() for text in excluded)).run(Result())
output.flush()
os._exit(0)
