# For torc follow: a row of the table product is a value in the Java client's cache "products".
product:
  caches: ["products:{id}"]
