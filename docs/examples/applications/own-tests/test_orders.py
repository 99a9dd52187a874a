"""An ordinary API test, for unittest or pytest."""
import json
import unittest
from urllib.request import urlopen

SHOP = "http://shop:8080"


class OrderTest(unittest.TestCase):
    def test_an_item_of_the_catalogue_can_be_ordered(self):
        item = json.load(urlopen(SHOP + "/items"))["items"][0]
        response = urlopen(SHOP + "/orders", json.dumps({"item": item}).encode())
        self.assertEqual(response.status, 201)
