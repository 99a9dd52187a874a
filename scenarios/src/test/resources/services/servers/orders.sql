CREATE TABLE orders (number SERIAL, ref TEXT);
