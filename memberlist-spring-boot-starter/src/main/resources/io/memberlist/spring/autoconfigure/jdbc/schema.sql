CREATE TABLE memberlist_seeds (
  cluster_label VARCHAR(255) NOT NULL,
  address       VARCHAR(64)  NOT NULL,
  node_name     VARCHAR(255) NOT NULL,
  expires_at    NUMERIC(19)  NOT NULL,
  PRIMARY KEY (cluster_label, address)
);
