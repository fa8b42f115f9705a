// Stands for an embedding model: a text's vector counts these words. The last component keeps it from being zero.
const WORDS = ['kettle', 'tea', 'bicycle', 'wheel', 'garden', 'rose'];

function embed(text) {
  const words = text.toLowerCase().split(/\W+/);
  return [...WORDS.map((known) => words.filter((word) => word === known).length), 0.5];
}

export const DIMENSIONS = WORDS.length + 1;

export const embedder = {
  embedQuery: async (text) => embed(text),
  embedDocuments: async (texts) => texts.map(embed),
};
