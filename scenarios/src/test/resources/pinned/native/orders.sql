CREATE TABLE orders (ref text);
