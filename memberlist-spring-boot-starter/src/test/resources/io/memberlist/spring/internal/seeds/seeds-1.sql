-- The table of seeds in the format of release 09d45f0a. A change of the format adds a file.
-- The times are milliseconds since 1970: 2100-01-01 for valid rows, and 2023 for the expired one.
CREATE TABLE memberlist_seeds (
  cluster_label VARCHAR(255) NOT NULL,
  address       VARCHAR(64)  NOT NULL,
  node_name     VARCHAR(255) NOT NULL,
  expires_at    NUMERIC(19)  NOT NULL,
  PRIMARY KEY (cluster_label, address)
);

INSERT INTO memberlist_seeds (cluster_label, address, node_name, expires_at) VALUES
  ('prod', '10.0.0.1:7946', 'orders-1', 4102444800000),
  ('prod', '[2001:db8::2]:17946', 'größe 2/b', 4102444800000),
  ('prod', '10.0.0.3:7946', 'expired', 1700000000000),
  ('', '10.0.0.1:7946', 'unlabelled', 4102444800000);
