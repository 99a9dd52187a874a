"""A happy-path test, which knows nothing about faults or tables."""
import unittest
from urllib.request import urlopen


class OrderTest(unittest.TestCase):
    def test_a_book_can_be_ordered(self):
        self.assertEqual(urlopen("http://shop:8080/orders", b"book").status, 201)
