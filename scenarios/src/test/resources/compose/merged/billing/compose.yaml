services:
  billing:
    image: example.test/billing:${BILLING_TAG}
    volumes: [./rates:/rates]
