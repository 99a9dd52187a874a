import os
import unittest
from urllib.request import urlopen

API = os.environ.get("API_URL", "https://shop.invalid/api")


class OrderTest(unittest.TestCase):
    def test_a_book_can_be_ordered(self):
        open("test-has-run", "w").close()
        urlopen(API + "/orders", b"book")
