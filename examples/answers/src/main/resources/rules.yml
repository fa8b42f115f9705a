# For torc follow: a change of a row ends all answers that have its tag.
product:
  tags: ["product:{id}", "product:any"]
